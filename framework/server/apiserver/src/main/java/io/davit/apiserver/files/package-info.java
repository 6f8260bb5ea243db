/** The files and directories that the server reads at startup. */
@NullMarked
package io.davit.apiserver.files;

import org.jspecify.annotations.NullMarked;
