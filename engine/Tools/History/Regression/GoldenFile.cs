using System.Text.Encodings.Web;
using System.Text.Json;
using Aurigraph.Reports.Output;
using Aurigraph.Units;

namespace Aurigraph.History.Regression;

/// <summary>Reads and writes golden files.</summary>
public static class GoldenFile
{
    /// <summary>Size limit of a file in bytes. A trace of 100 million deliveries needs less than 1 % of this.</summary>
    internal const long BytesMax = 64_000_000;

    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Path of the golden file of a scenario. It is next to the scenario file, or in the current folder for scenarios from the
    /// catalog.</summary>
    public static string PathFor(string scenarioFile, string scenarioName) =>
        Path.Combine(File.Exists(scenarioFile) ? Path.GetDirectoryName(scenarioFile) ?? "" : "", $"{scenarioName}.golden.json");

    /// <summary>Checks before a run that a golden file can be written. Leaves no files behind.</summary>
    /// <exception cref="GoldenFileException">It cannot be written.</exception>
    public static void EnsureWritable(string path) => Guard(path, () =>
    {
        if (Directory.Exists(path))
            throw new IOException("there is a folder with this name");
        AtomicFile.EnsureWritable(path);
    });

    /// <summary>Writes a golden file. An existing one is replaced atomically.</summary>
    /// <exception cref="GoldenFileException">It cannot be written.</exception>
    public static void Write(string path, Golden golden) =>
        Guard(path, () => AtomicFile.Replace(path, JsonSerializer.Serialize(golden.Shortened(), Options) + "\n"));

    /// <summary>Reads a golden file.</summary>
    /// <exception cref="GoldenFileException">The file does not exist or is not a golden file.</exception>
    public static Golden Read(string path)
    {
        try
        {
            Golden? golden = JsonSerializer.Deserialize<Golden>(InputFile.ReadText(path, BytesMax), Options);
            if (golden is { Schema: Golden.CurrentSchema or Golden.FirstSchema } && IsWhole(golden))
                return golden;
            throw new GoldenFileException($"{path} is not a golden file of schema {Golden.CurrentSchema}; " +
                $"record it again with `{ProgramName.Text} record`.");
        }
        catch (Exception problem) when (problem is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new GoldenFileException($"{path} does not exist; record it first with `{ProgramName.Text} record`.");
        }
        catch (Exception problem) when (problem is JsonException or IOException or UnauthorizedAccessException)
        {
            string cause = PrintableText.Short(problem.Message.TrimEnd('.'), 400);
            throw new GoldenFileException($"{path} cannot be read as a golden file ({cause}); " +
                $"record it again with `{ProgramName.Text} record`.");
        }
    }

    // The serializer rejects null in properties, but not in lists.
    private static bool IsWhole(Golden golden) =>
        golden.Figures.Count > 0 && golden.Scenario.Count > 0 && golden.Scenario.All(l => l is not null)
            && golden.Blocks.All(b => b is not null);

    private static void Guard(string path, Action act)
    {
        try
        {
            act();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw new GoldenFileException(
                $"{path} cannot be written ({problem.Message.TrimEnd('.')}); make the folder writable, " +
                "or copy the scenario to another folder.");
        }
    }
}
