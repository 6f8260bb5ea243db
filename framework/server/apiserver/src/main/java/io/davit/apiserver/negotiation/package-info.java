/** Content negotiation: media types, transformations and serialization. */
@NullMarked
package io.davit.apiserver.negotiation;

import org.jspecify.annotations.NullMarked;
