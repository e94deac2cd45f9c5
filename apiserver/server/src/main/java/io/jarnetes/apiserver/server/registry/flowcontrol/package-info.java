/** The kinds of {@code flowcontrol.apiserver.k8s.io}: FlowSchemas and priority levels. */
@NullMarked
package io.jarnetes.apiserver.server.registry.flowcontrol;

import org.jspecify.annotations.NullMarked;
