/** Takes a custom resource through the releases that replace its API version. */
@NullMarked
package io.davit.e2e.versions;

import org.jspecify.annotations.NullMarked;
