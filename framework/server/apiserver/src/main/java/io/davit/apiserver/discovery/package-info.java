/** Discovery, OpenAPI, version and health endpoints. */
@NullMarked
package io.davit.apiserver.discovery;

import org.jspecify.annotations.NullMarked;
