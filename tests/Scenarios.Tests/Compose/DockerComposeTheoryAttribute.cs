using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Scenarios.Tests.Compose;

/// <summary>A test that needs the program <c>docker-compose</c>, version 2.24 or later; no container engine is needed.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class DockerComposeTheoryAttribute : TheoryAttribute
{
    public DockerComposeTheoryAttribute()
    {
        if (Tool.Find("docker-compose") is null)
            Skip = "`docker-compose` is not on this machine.";
    }
}
