namespace Aurigraph.Tests.Support;

/// <summary>The <see cref="RequiresAttribute"/> of theories, which xUnit knows by their base class.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class RequiresTheoryAttribute : TheoryAttribute
{
    public RequiresTheoryAttribute(params object[] needs) => (Needs, Skip) = (needs, Obstacles.First(needs));

    public object[] Needs { get; }
}
