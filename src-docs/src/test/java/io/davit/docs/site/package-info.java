/** Tests of the links in Markdown files, and of the generated site. */
@NullMarked
package io.davit.docs.site;

import org.jspecify.annotations.NullMarked;
