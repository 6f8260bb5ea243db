/** Converts built-in objects between JSON trees and Kubernetes' protobuf encoding. */
@NullMarked
package io.davit.kinds.protobuf;

import org.jspecify.annotations.NullMarked;
