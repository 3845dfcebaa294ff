package orders

@SpringBootApplication
class OrdersApplication

fun main() { runApplication<OrdersApplication>() }
