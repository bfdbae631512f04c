using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace Aurigraph.Runs.Jobs;

/// <summary>Identifies jobs by their content.</summary>
public static class JobIdentity
{
    private const int Bytes = 16;

    private static readonly ConcurrentDictionary<Type, string> Builds = new();

    /// <summary>Hashes the kind of a job, its input, and the build of the code that runs it.</summary>
    /// <returns>32 hexadecimal digits.</returns>
    public static string Of(IJob<object> job)
    {
        ArgumentNullException.ThrowIfNull(job);
        string build = Builds.GetOrAdd(job.GetType(), kind => ProgramBuild.Of([kind]));
        return Hash($"{build}\n{job.GetType().Name}\n{JobJson.Write(job)}");
    }

    internal static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, Bytes));
}
