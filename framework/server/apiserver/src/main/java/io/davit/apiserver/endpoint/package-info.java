/** The request handlers for each verb. */
@NullMarked
package io.davit.apiserver.endpoint;

import org.jspecify.annotations.NullMarked;
