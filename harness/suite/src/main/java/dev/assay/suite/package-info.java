/**
 * The suite: many different runs of one system, with one verdict.
 *
 * <p>{@code Suite} connects the steps: {@code SuitePlan} derives the runs from a request and one
 * seed, {@code SuiteCase} names and orders them, {@code FailedSeeds} puts previous failures first,
 * {@code SuiteRunner} enforces the budget, {@code Waivers} excuses known violations and {@code
 * SuiteSummary} gives the verdict.
 *
 * <p>A <em>cell</em> is a workload under some fault kinds on a system; a seed makes it a
 * <em>planned</em> run. A planned run is checked, broken (by the harness or the machine, which
 * implies nothing about the system) not run, or left out because others have tested its subject;
 * this and the waivers give its <em>status</em>. A <em>waiver</em> names a known violation, why it
 * is accepted, and until when.
 */
@NullMarked
package dev.assay.suite;

import org.jspecify.annotations.NullMarked;
