/** The rules of Services: types, ports, cluster addresses, and what outside traffic may do. */
@NullMarked
package io.davit.builtin.services;

import org.jspecify.annotations.NullMarked;
