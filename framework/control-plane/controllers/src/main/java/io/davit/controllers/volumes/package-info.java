/** The controllers that bind PVCs to PVs and protect those in use from deletion. */
@NullMarked
package io.davit.controllers.volumes;

import org.jspecify.annotations.NullMarked;
