rootProject.name = "orders"
include("app", "core")
