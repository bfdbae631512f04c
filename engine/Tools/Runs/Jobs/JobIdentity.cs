using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Runs.Jobs;

/// <summary>Identifies jobs by their content.</summary>
public static class JobIdentity
{
    private const int Bytes = 16;

    private static readonly ConcurrentDictionary<Type, string> Builds = new();

    /// <summary>A user's program can give its application settings that change only what calls do. They are no part of the build,
    /// because a field may harmlessly differ on a worker.</summary>
    private static readonly Lazy<string> Settings = new(() => HostedApplication.OfProgram?.Code is { } own ? OwnState.DigestOf(own) : "");

    /// <summary>Hashes the kind of a job, its input, the build of the code that runs it, and the settings of an application.</summary>
    /// <returns>32 hexadecimal digits.</returns>
    public static string Of(object job)
    {
        ArgumentNullException.ThrowIfNull(job);
        string build = Builds.GetOrAdd(job.GetType(), kind => ProgramBuild.Of([kind]));
        return Hash($"{build}{Settings.Value}\n{job.GetType().Name}\n{JobJson.Write(job)}");
    }

    internal static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, Bytes));
}
