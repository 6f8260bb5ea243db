/** Says whether something in a cluster reaches something else, and what decides it. */
@NullMarked
package io.davit.network;

import org.jspecify.annotations.NullMarked;
