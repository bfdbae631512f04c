namespace Aurigraph.Applications.Trials;

/// <summary>An application that <c>fuzz</c> brings along to test the node. Some of its calls fail on purpose.</summary>
internal interface ITrialApplication : IApplication;
