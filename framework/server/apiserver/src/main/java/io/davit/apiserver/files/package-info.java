/** The files that a server is started with. */
@NullMarked
package io.davit.apiserver.files;

import org.jspecify.annotations.NullMarked;
