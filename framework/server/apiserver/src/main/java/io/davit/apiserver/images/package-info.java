/** The client of the ImagePolicyWebhook backend. */
@NullMarked
package io.davit.apiserver.images;

import org.jspecify.annotations.NullMarked;
