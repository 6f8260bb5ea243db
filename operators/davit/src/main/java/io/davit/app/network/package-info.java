/** Chooses the address ranges of Services and pods, and checks them against the machine's networks. */
@NullMarked
package io.davit.app.network;

import org.jspecify.annotations.NullMarked;
