/** What the end-to-end tests share: the build's packages, the guide's commands, and a terminal to run them in. */
@NullMarked
package io.davit.e2e;

import org.jspecify.annotations.NullMarked;
