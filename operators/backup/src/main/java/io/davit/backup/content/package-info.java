/** The contents and layout of a run: objects, volume data and command output. */
@NullMarked
package io.davit.backup.content;

import org.jspecify.annotations.NullMarked;
