/** Custom resource classes with fabric8's annotations, from which CRDs are generated. */
package io.davit.test.corpus.model;
