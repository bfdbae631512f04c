using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Reads a size outside scenario files, in any usual spelling of its unit.</summary>
public static class SizeReader
{
    /// <summary>Reads a size, such as <c>32GB</c> or <c>512 MiB</c>.</summary>
    /// <param name="text">The size with its unit.</param>
    /// <param name="size">The size; zero on errors.</param>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? Read(string text, out ByteCount size)
    {
        string? error = Unit.Size.Parse(Unit.Size.Respelled(text), out decimal bytes);
        size = new ByteCount(error is null ? (long)bytes : 0);
        return error;
    }
}
