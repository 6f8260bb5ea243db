/** Commands in containers, whose output and input are streams of any length. */
@NullMarked
package io.davit.copies.command;

import org.jspecify.annotations.NullMarked;
