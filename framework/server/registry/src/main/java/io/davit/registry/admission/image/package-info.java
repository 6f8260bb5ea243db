/** The ImagePolicyWebhook admission plugin. */
@NullMarked
package io.davit.registry.admission.image;

import org.jspecify.annotations.NullMarked;
