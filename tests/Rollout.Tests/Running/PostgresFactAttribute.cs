using Aurigraph.History.Tests.Stores;

namespace Aurigraph.Rollout.Tests.Running;

/// <summary>A test that needs the server of PostgreSQL; skipped where it is not installed.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PostgresFactAttribute : FactAttribute
{
    public PostgresFactAttribute()
    {
        if (PostgresServer.Programs is null)
            Skip = "PostgreSQL is not installed: there is no initdb on the PATH or in Debian's folder.";
    }
}
