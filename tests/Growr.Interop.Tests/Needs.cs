[assembly: Requires(Need.Node)]
