/** What the server tells others about itself, in objects. */
@NullMarked
package io.davit.apiserver.published;

import org.jspecify.annotations.NullMarked;
