/**
 * YAML as upstream's programs read it: {@link io.jarnetes.base.yaml.Yaml} follows sigs.k8s.io/yaml,
 * through which manifests, kubeconfigs and configuration files go.
 *
 * <p>Threads: any; a document is read by the thread that asks for it.
 */
@NullMarked
package io.jarnetes.base.yaml;

import org.jspecify.annotations.NullMarked;
