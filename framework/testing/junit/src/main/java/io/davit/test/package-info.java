/** JUnit support for testing against an API server in this JVM, over HTTPS. */
@NullMarked
package io.davit.test;

import org.jspecify.annotations.NullMarked;
