/**
 * Fault plans. A plan is a list of <em>steps</em>; each step awaits its <em>conditions</em>, and
 * then injects a fault into a <em>target</em> or heals one. {@link dev.assay.core.plan.PlanCodec}
 * translates steps to and from the form in which files store them.
 */
@NullMarked
package dev.assay.core.plan;

import org.jspecify.annotations.NullMarked;
