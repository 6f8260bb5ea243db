/** Derives plain manifests and an OLM bundle from an operator's Helm chart. */
@NullMarked
package io.davit.generator.manifest;

import org.jspecify.annotations.NullMarked;
