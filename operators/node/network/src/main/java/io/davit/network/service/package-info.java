/** What each node does with connections to Services. */
@NullMarked
package io.davit.network.service;

import org.jspecify.annotations.NullMarked;
