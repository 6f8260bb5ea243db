/** Review kinds such as TokenReview and SubjectAccessReview, which are evaluated and never stored. */
@NullMarked
package io.davit.builtin.reviews;

import org.jspecify.annotations.NullMarked;
