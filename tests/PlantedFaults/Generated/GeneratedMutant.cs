using System.Security.Cryptography;
using System.Text;

namespace Aurigraph.PlantedFaults.Tests.Generated;

/// <summary>A small change of the source that lies behind a switch.</summary>
/// <param name="Number">The number of its switch.</param>
/// <param name="File">The file, relative to the repository.</param>
/// <param name="Line">The line, from 1.</param>
/// <param name="Change">What happens to the code, such as "dropped".</param>
/// <param name="Code">The original code, on one line.</param>
/// <param name="Twin">How many earlier mutants of the file have the same change and code.</param>
internal sealed record GeneratedMutant(int Number, string File, int Line, string Change, string Code, int Twin)
{
    /// <summary>A sample takes the mutants with the lowest ranks. A rank does not depend on line numbers, so two versions of the source
    /// share most of a sample.</summary>
    public ulong RankIn(int sample) =>
        BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{sample}\n{File}\n{Change}\n{Code}\n{Twin}")));
}
