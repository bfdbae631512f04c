using System.Diagnostics;
using Aurigraph.Experiment;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>A Redis that keeps nothing on disk.</summary>
/// <param name="settings">Further lines of its configuration.</param>
internal sealed class TestRedis(string settings = "") : TestServer
{
    public static string? Program { get; } = ProgramOnPath.Find("redis-server");

    public RedisSettings Settings => new(Address, PasswordFile);

    protected override Process Launch()
    {
        File.WriteAllText(Path.Combine(Folder, "redis.conf"),
            $"bind 127.0.0.1\nport {Address.Port}\nsave \"\"\nrequirepass {Password}\n{settings}\n");
        return Run(null, Program!, "redis.conf");
    }
}
