package dev.assay.cli.run;

import dev.assay.engine.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The description file, which is given with {@code --file} or as the only argument. */
final class DescriptionOption {
  @Option(names = "--file")
  private List<Path> options = List.of();

  @Parameters(
      arity = "0..1",
      paramLabel = "[FILE]",
      descriptionKey = "description-file",
      converter = ExistingFile.class)
  private @Nullable Path argument;

  /** A stray word, such as a second fault after a space, is wrong usage and no missing input. */
  static final class ExistingFile implements ITypeConverter<Path> {
    @Override
    public Path convert(String word) {
      Path file = Path.of(word);
      if (!Files.exists(file) || Files.isDirectory(file)) {
        throw new TypeConversionException(
            "'%s' is neither an option nor a description file".formatted(word));
      }
      return file;
    }
  }

  List<Path> files() {
    return Stream.concat(options.stream(), Stream.ofNullable(argument)).toList();
  }

  /** Null if there is none. Throws {@link UsageException} if there are two. */
  @Nullable Path file() {
    List<Path> all = files();
    if (all.size() > 1) {
      throw new UsageException(
          "two descriptions were given: --file %s and %s; only a suite takes several"
              .formatted(all.get(0), all.get(1)));
    }
    return all.isEmpty() ? null : all.getFirst();
  }
}
