/** What an operator's author writes: annotations for the methods of one class, and the few types that these methods use. */
@NullMarked
package io.davit.operator;

import org.jspecify.annotations.NullMarked;
