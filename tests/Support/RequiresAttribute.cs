namespace Aurigraph.Tests.Support;

/// <summary>A fact that is skipped, with the reason, where something that it needs is missing.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class RequiresAttribute : FactAttribute
{
    /// <summary>Looks for what the test needs.</summary>
    /// <param name="needs">Each is the name of a program on PATH, a <see cref="Need"/>, or a type whose static property
    /// <c>Obstacle</c> says why it cannot be used here and is null if it can.</param>
    public RequiresAttribute(params object[] needs) => (Needs, Skip) = (needs, Obstacles.First(needs));

    public object[] Needs { get; }
}
