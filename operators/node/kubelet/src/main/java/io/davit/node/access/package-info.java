/** What people may ask of the containers of a node: what they print, and to run commands in them. */
@NullMarked
package io.davit.node.access;

import org.jspecify.annotations.NullMarked;
