package dev.assay.virtual.kernel;

/** Something that the emulation does not support. The message follows the guest's name. */
final class Gap extends RuntimeException {
  private static final long serialVersionUID = 1;

  Gap(String what) {
    super(what);
  }
}
